"""usage: client.py ADDRESS ACTOR MESSAGE"""
import sys
import time
import uuid

import grpc  # type: ignore
import node_service_pb2 as api  # type: ignore
import node_service_pb2_grpc as service  # type: ignore

address, actor, message = sys.argv[1:]
node = service.NodeStub(grpc.insecure_channel(address))
client = f"{uuid.uuid4().hex}@{time.time_ns() // 1_000_000}"  # a temporary client, which the actor may forget
request = api.CallRequest(actor=actor, message=message.encode(), client=client, sequence=1)
reply = api.CallReply()
for _ in range(20):  # a repeat has the same id, so the call is executed at most once
    try:
        reply = node.Call(request, timeout=10)
    except grpc.RpcError as error:
        if error.code() == grpc.StatusCode.INVALID_ARGUMENT:
            sys.exit(error.details())
    if reply.outcome != api.OUTCOME_UNKNOWN:
        break
    time.sleep(0.5)
print(api.Outcome.Name(reply.outcome), (reply.reply or reply.reason).decode())
