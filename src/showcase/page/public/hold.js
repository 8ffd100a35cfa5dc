// Asks the node to keep this tab's seat while the page loads. It is a file of its own because on a slow link, the page's main
// script arrives only after the seat has expired.
try {
  const key = sessionStorage.getItem("hostless:key")
  const { room, token } = JSON.parse(sessionStorage.getItem("hostless:seat") ?? "{}")
  if (key && token) {
    const request = { method: "POST", headers: { "hostless-key": key }, body: JSON.stringify({ room, token }) }
    fetch("api/hold", request).catch(() => {})
  }
} catch {
  // Without storage there is no seat to return to.
}
