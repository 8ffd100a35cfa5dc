"""Plays Pong in a pygame window: python pong.py LINK [LINK ...] [--name NAME] [--room ROOM]"""

import argparse
import sys

import pygame

import hostless

PADDLE_LENGTH, PADDLE_THICKNESS, PADDLE_INSET, BALL = 80, 10, 30, 10
BACKGROUND, INK = (16, 18, 24), (236, 238, 244)


def board_of(state: hostless.State) -> tuple[int, int]:
    return (800, 400) if state["view"]["seats"] == 2 else (600, 600)


def paddle_rect(side: str, at: float, width: int, height: int) -> pygame.Rect:
    along = at - PADDLE_LENGTH / 2
    far = PADDLE_INSET + PADDLE_THICKNESS
    if side in ("left", "right"):
        return pygame.Rect(PADDLE_INSET if side == "left" else width - far, along, PADDLE_THICKNESS, PADDLE_LENGTH)
    return pygame.Rect(along, PADDLE_INSET if side == "top" else height - far, PADDLE_LENGTH, PADDLE_THICKNESS)


def banner_of(room: hostless.Room, state: hostless.State) -> str:
    match = state["match"]
    if not room.is_connected or state["status"] != "connected" or match is None:
        return "Reconnecting..."
    names = {player["seat"]: player["name"] for player in state["players"]}
    is_ready = any(player["ready"] for player in state["players"] if player["seat"] == state["seat"])
    if match["stage"] in ("lobby", "starting", "over"):
        winner = state["view"]["winner"]
        result = f"{names[winner]} wins. " if winner in names else ""
        return result + ("Waiting for the others..." if is_ready else "Press Space to play, or B to add a bot.")
    if match["stage"] == "frozen":
        return "Waiting for a player..."
    return "" if match["stage"] == "playing" else str(match["secondsLeft"])


def draw(screen: pygame.surface.Surface, font: pygame.font.Font, room: hostless.Room, state: hostless.State) -> None:
    view, (width, height) = state["view"], screen.get_size()
    players = {str(player["seat"]): player for player in state["players"]}
    screen.fill(BACKGROUND)
    for seat, paddle in view["paddles"].items():
        color = players[seat]["color"] if seat in players else INK
        pygame.draw.rect(screen, color, paddle_rect(paddle["side"], paddle["at"], width, height))
    pygame.draw.rect(screen, INK, (view["ball"]["x"] - BALL / 2, view["ball"]["y"] - BALL / 2, BALL, BALL))
    scores = "      ".join(f"{player['name']} {view['scores'].get(seat, 0)}" for seat, player in players.items())
    for text, y in ((scores, 60), (banner_of(room, state), height - 80)):
        image = font.render(text or " ", True, INK)
        screen.blit(image, image.get_rect(center=(width // 2, y)))
    pygame.display.flip()


def play(room: hostless.Room) -> None:
    screen = pygame.display.set_mode(board_of(room.wait()))
    pygame.display.set_caption("Pong")
    font, clock = pygame.font.Font(None, 32), pygame.time.Clock()
    held: set[int] = set()
    while True:
        for event in pygame.event.get():
            if event.type == pygame.QUIT:
                return room.leave()
            if event.type == pygame.KEYUP:
                held.discard(event.key)
            elif event.type == pygame.KEYDOWN:
                held.add(event.key)
                if event.key == pygame.K_SPACE:
                    room.set_ready()
                elif event.key == pygame.K_b:
                    room.add_bot()
        forward, back = held & {pygame.K_DOWN, pygame.K_RIGHT}, held & {pygame.K_UP, pygame.K_LEFT}
        room.set_input({"move": bool(forward) - bool(back)})
        for notice in room.poll():
            print(notice.kind, notice.value, flush=True)
        state = room.wait()
        if screen.get_size() != board_of(state):
            screen = pygame.display.set_mode(board_of(state))
        draw(screen, font, room, state)
        clock.tick(60)


def main() -> None:
    parser = argparse.ArgumentParser(description="Plays Pong on a hostless cluster. Steer with the arrow keys.")
    parser.add_argument("links", nargs="+", metavar="LINK", help="the link that a server printed")
    parser.add_argument("--name", default="Python")
    parser.add_argument("--room")
    args = parser.parse_args()
    pygame.display.init()
    pygame.font.init()
    try:
        with hostless.connect(args.links, name=args.name, room=args.room) as room:
            play(room)
    except (hostless.SessionError, ValueError) as error:
        sys.exit(str(error))


if __name__ == "__main__":
    main()
