import { Chess } from "chess.js"
import { connect } from "hostless/client"
import game from "./game.js"

const board = document.querySelector("pre")!
const move = document.querySelector("input")!
const show = (text: string) => document.querySelector("output")!.value = text

const match = new URLSearchParams(location.search).get("match") ?? ""
const token: string = sessionStorage["token"] ??= prompt("Your token")

const { url } = await (await fetch("/settings")).json()
const room = await connect({ game, url, room: match, token })

const draw = () => board.textContent = new Chess(room.view?.fen).ascii()
room.subscribe(draw)
draw()

move.form!.addEventListener("submit", (event) => {
  event.preventDefault()
  room.moves.play(move.value).then(() => show("Saved."), (error) => show(error.message))
})
