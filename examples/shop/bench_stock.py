"""The shop's hot path for `kelpie bench`: one caller reserves and releases stock, without sockets or timers."""
import asyncio

from shop import Order, Stock


async def main() -> None:
    stock = Stock()
    for number in range(2000):
        order = Order(str(number))
        await stock.reserve(order)
        await stock.release(order)


asyncio.run(main())
