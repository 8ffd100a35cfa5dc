import sys

import hostless

with hostless.connect(sys.argv[1:], name="Ada", room="table") as room:
    state = room.wait()  # blocks until the player has a seat
    print("seat", state["seat"])
    try:
        room.move("play", 7).result()  # blocks until the move has been applied
    except hostless.ActionError as error:
        print(error.status, error)
    print("view", room.wait()["view"])
    room.leave()
