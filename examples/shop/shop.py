"""Runs an order service of four processes under a test load. Each process writes a log into FOLDER."""
import argparse
import asyncio
import json
import logging
import multiprocessing
import os
import random
import socket
import sqlite3
import time
import uuid
from dataclasses import asdict, dataclass
from pathlib import Path

BUGS = ("double_charge", "overcharge", "oversell", "miscount", "leaked_stock", "ship_unpaid", "ship_early",
        "lost_refund", "double_refund", "false_confirmation")
REGRESSIONS = ("more_errors", "new_message", "lost_message", "wrong_amount", "lost_id", "slow_tail", "slower_step",
               "more_declines", "changed_order", "one_carrier")
PRICE_CENTS = {"book": 1250, "poster": 800}
BATCH = 4

planted: set[str] = set()
listeners: dict[str, socket.socket] = {}
log = logging.getLogger("shop")


@dataclass
class Order:
    id: str
    item: str = "book"
    quantity: int = 2
    card: str = "valid"  # or "expired"
    address: str = "known"  # or "unknown"
    mailbox: str = "fast"  # or "slow"


async def call(service: str, request: str, order: Order) -> str:
    """Sends one request to another process, and returns its answer: "ok", "refused" or "error"."""
    reader, writer = await asyncio.open_connection(*listeners[service].getsockname())
    writer.write(json.dumps([request, asdict(order)]).encode() + b"\n")
    answer = await asyncio.wait_for(reader.read(), timeout=60)
    writer.close()
    return answer.decode()


async def wait_for_partner(milliseconds: float) -> float:
    """Stands for a request to a bank or a carrier. Returns the milliseconds that it took."""
    start = time.monotonic()
    await asyncio.sleep(milliseconds * random.uniform(0.8, 1.2) / 1000)
    return (time.monotonic() - start) * 1000


class Gateway:
    """Takes an order through the other services, and undoes their work if one refuses."""

    async def place(self, order: Order) -> bool:
        start = time.monotonic()
        log.info("order placed order=%s item=%s quantity=%d", order.id, order.item, order.quantity)
        is_shipped = await self.fulfil(order)
        outcome = "confirmed" if is_shipped or "false_confirmation" in planted else "cancelled"
        log.info("order %s order=%s total_ms=%.1f", outcome, order.id, (time.monotonic() - start) * 1000)
        return is_shipped

    async def fulfil(self, order: Order) -> bool:
        if not await self.ask("stock", "reserve", order):
            return False
        if "ship_early" in planted and (order.card, order.address) == ("valid", "known"):
            return await self.ask("shipping", "ship", order) and await self.ask("payments", "charge", order)
        undo = [] if "leaked_stock" in planted else [("stock", "release")]
        if await self.ask("payments", "charge", order) or "ship_unpaid" in planted:
            if await self.ask("shipping", "ship", order):
                return True
            if "lost_refund" not in planted:
                undo.insert(len(undo) if "changed_order" in planted else 0, ("payments", "refund"))
            if "double_refund" in planted:
                undo.append(("payments", "refund"))
        for service, request in undo:
            await self.ask(service, request, order)
        return False

    async def ask(self, service: str, request: str, order: Order) -> bool:
        for attempt in range(1, 4):
            answer = await call(service, request, order)
            if answer != "error":
                return answer == "ok"
            log.warning("retrying request order=%s service=%s attempt=%d", order.id, service, attempt)
        raise ConnectionError(f"{service} keeps failing")


class Stock:
    """Books are restocked on demand. Of posters there is only one batch."""

    def __init__(self) -> None:
        self.database = sqlite3.connect(":memory:", isolation_level=None)
        self.database.execute("CREATE TABLE stock (item TEXT PRIMARY KEY, count INTEGER)")
        for item in PRICE_CENTS:
            self.database.execute("INSERT INTO stock VALUES (?, 0)", (item,))
            self.restock(item)

    def count(self, item: str) -> int:
        return int(self.database.execute("SELECT count FROM stock WHERE item = ?", (item,)).fetchone()[0])

    def add(self, item: str, quantity: int) -> int:
        self.database.execute("UPDATE stock SET count = count + ? WHERE item = ?", (quantity, item))
        return self.count(item)

    def restock(self, item: str) -> None:
        log.info("item restocked item=%s left=%d", item, self.add(item, BATCH))

    async def reserve(self, order: Order) -> bool:
        if order.item == "book" and self.count(order.item) < order.quantity:
            self.restock(order.item)
        if self.count(order.item) < (0 if "oversell" in planted else order.quantity):
            log.warning("sold out order=%s item=%s left=%d", order.id, order.item, self.count(order.item))
            return False
        log.info("stock reserved order=%s item=%s left=%d", order.id, order.item, self.add(order.item, -order.quantity))
        return True

    async def release(self, order: Order) -> bool:
        left = self.add(order.item, 1 if "miscount" in planted else order.quantity)
        log.info("stock released order=%s item=%s left=%d", order.id, order.item, left)
        return True


class Payments:
    """A request can fail after the card was charged, so a repeated request must not charge it again."""

    def __init__(self) -> None:
        self.database = sqlite3.connect(":memory:", isolation_level=None)
        self.database.execute("CREATE TABLE charges (id TEXT PRIMARY KEY, cents INTEGER)")

    def charged_cents(self, order: Order) -> int:
        return int(self.database.execute("SELECT total(cents) FROM charges WHERE id = ?", (order.id,)).fetchone()[0])

    async def charge(self, order: Order) -> bool:
        if self.charged_cents(order) and "double_charge" not in planted:
            log.info("duplicate request order=%s", order.id)
            return True
        bank_ms = await wait_for_partner(150 if "slow_tail" in planted and random.random() < 0.15 else 10)
        if order.card == "expired" or ("more_declines" in planted and order.quantity == 1):
            log.warning("card declined order=%s bank_ms=%.1f", order.id, bank_ms)
            return False
        cents = PRICE_CENTS[order.item] * order.quantity * (order.quantity if "overcharge" in planted else 1)
        is_new = self.database.execute("INSERT OR IGNORE INTO charges VALUES (?, ?)", (order.id, cents)).rowcount
        log.info("card charged order=%s amount=%d bank_ms=%.1f", order.id, cents, bank_ms)
        if is_new:
            self.send_receipt(order)
        return True

    def send_receipt(self, order: Order) -> None:
        if order.mailbox == "slow" or ("more_errors" in planted and random.random() < 0.5):
            raise TimeoutError("the mail server did not answer")
        if "lost_message" not in planted:
            log.info("receipt sent order=%s", order.id)

    async def refund(self, order: Order) -> bool:
        bank_ms = await wait_for_partner(10)
        log.info("payment refunded order=%s amount=%d bank_ms=%.1f", order.id, self.charged_cents(order), bank_ms)
        return True


class Shipping:
    async def ship(self, order: Order) -> bool:
        carrier = "post" if "one_carrier" in planted else random.choice(("post", "courier"))
        carrier_ms = await wait_for_partner(16 if "slower_step" in planted else 8)
        if "new_message" in planted and order.item == "poster":
            log.warning("label format is deprecated carrier=%s version=2", carrier)
        if order.address == "unknown":
            log.warning("address rejected order=%s carrier=%s", order.id, carrier)
            return False
        postage = random.uniform(3, 6) * (100 if "wrong_amount" in planted else 1)
        tracking = None if "lost_id" in planted else f"T{random.getrandbits(40):010X}"
        log.info("parcel shipped order=%s carrier=%s tracking=%s postage=%.2f carrier_ms=%.1f",
                 order.id, carrier, tracking, postage, carrier_ms)
        return True


SERVICES = {"gateway": Gateway, "stock": Stock, "payments": Payments, "shipping": Shipping}


async def serve(name: str, stop_pipe: int) -> None:
    log.info("starting %s pid=%d port=%d", name, os.getpid(), listeners[name].getsockname()[1])
    service = SERVICES[name]()

    async def answer(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        request, fields = json.loads(await reader.readline())
        try:
            writer.write(b"ok" if await getattr(service, request)(Order(**fields)) else b"refused")
        except OSError:
            log.exception("request failed order=%s request=%s", fields["id"], request)
            writer.write(b"error")
        writer.close()

    stop = asyncio.Event()
    asyncio.get_running_loop().add_reader(stop_pipe, stop.set)
    async with await asyncio.start_server(answer, sock=listeners[name]):
        await stop.wait()
    log.info("shutting down")


def run_service(name: str, folder: Path, stop_pipe: tuple[int, int]) -> None:
    os.close(stop_pipe[1])
    logging.basicConfig(filename=folder / f"{name}.log", filemode="w", level=logging.INFO,
                        format="%(asctime)s %(levelname)s %(message)s")
    asyncio.run(serve(name, stop_pipe[0]))


def make_orders(count: int) -> list[Order]:
    """Seven of the orders are fixed, so that every run takes every path. The others are random."""
    def new_id() -> str:
        return str(uuid.uuid4())

    def rarely(rare: str, usual: str) -> str:
        return rare if random.random() < 0.08 else usual

    orders = [Order(new_id()), Order(new_id(), card="expired"), Order(new_id(), address="unknown"),
              Order(new_id(), mailbox="slow"), *(Order(new_id(), item="poster") for _ in range(3))]
    while len(orders) < count:
        orders.append(Order(new_id(), "book", random.randint(1, 2), rarely("expired", "valid"),
                            rarely("unknown", "known"), rarely("slow", "fast")))
    random.shuffle(orders)
    return orders


async def run_clients(count: int, orders: list[Order]) -> None:
    async def client() -> None:
        while orders:
            if await call("gateway", "place", orders.pop()) not in ("ok", "refused"):
                raise RuntimeError("the gateway failed; see its log")

    await asyncio.gather(*(client() for _ in range(count)))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, metavar="FOLDER")
    parser.add_argument("--orders", type=int, default=40, help="at least 7 (default: 40)")
    parser.add_argument("--clients", type=int, default=4, help="clients that order at the same time (default: 4)")
    parser.add_argument("--bug", choices=BUGS, action="append", default=[],
                        help="plant a bug, which violates Shop.tla")
    parser.add_argument("--regression", choices=REGRESSIONS, action="append", default=[],
                        help="plant a change that Shop.tla allows")
    options = parser.parse_args()
    if options.orders < 7 or options.clients < 1:
        parser.error("a run needs at least 7 orders and 1 client")
    planted.update(options.bug, options.regression)
    options.folder.mkdir(parents=True, exist_ok=True)

    # The services inherit the sockets, and stop when this process closes the pipe or dies.
    listeners.update({name: socket.create_server(("127.0.0.1", 0)) for name in SERVICES})
    stop_pipe = os.pipe()
    fork = multiprocessing.get_context("fork")
    processes = [fork.Process(target=run_service, args=(name, options.folder, stop_pipe)) for name in SERVICES]
    for process in processes:
        process.start()
    try:
        asyncio.run(run_clients(options.clients, make_orders(options.orders)))
    finally:
        os.close(stop_pipe[1])
        for process in processes:
            process.join()
    if any(process.exitcode for process in processes):
        raise SystemExit("a service failed")


if __name__ == "__main__":
    main()
