import { assert, it } from "vitest"
import { headStartOf } from "../../../../src/layers/http/assets/AppFiles.ts"
import * as Html from "../../../../src/layers/http/assets/Html.ts"

it.each([
  "<!doctype html><html><head>[<title>A</title>\n]</head><body></body></html>",
  "<!-- <head></head> --><HEAD data-a='>'>[<script>'</head><body>'</script>]</HEAD >",
  "<!doctype html>\r\n<html lang=en>[\r\n<title>😀</title>]\r\n<header>A</header>",
  "<!-- first --><!doctype html>[<meta charset=utf-8>]<p>A",
  "\ufeff<!doctype html><head>[]</head>",
  "\xef\xbb\xbf[]<p>A",
  "<head>[<meta charset=utf-8>]<body><textarea></head></textarea>",
  "<!DOCTYPE html>\r\n<html lang=\"en\" data-a=\"><head>\">\r\n  <head>[\n]</head>",
  "<!doctype html><html><!-- <head> --><head>[]</head>",
  "<!doctype html><html>[]<header>A</header>",
  "[]"
])("finds the head, which is in brackets, of %j", async (marked) => {
  const expected = { start: marked.indexOf("["), end: marked.indexOf("]") - 1 }
  assert.deepEqual(Html.headOf(marked.replace(/[[\]]/g, "")), expected)
  assert.equal(await headStartOf(marked.replace(/[[\]]/g, "")), expected.start)
})

it("removes elements and leaves all other text as it was written", () => {
  const parts = ["\ufeff<!DOCTYPE html>\r\n", "<!-- <meta> --><script>'<meta>'</script>", "<P class=a>&eacute;"]
  assert.strictEqual(
    Html.without(parts.join("<meta content='>'>"), ({ tagName }) => tagName === "meta"),
    parts.join("")
  )
})
