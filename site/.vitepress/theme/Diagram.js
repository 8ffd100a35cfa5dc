/** A Mermaid block, drawn in the browser. Only pages that have one load Mermaid, from the site itself. */
import { useData, withBase } from "vitepress"
import { defineComponent, h, onMounted, ref, watch } from "vue"

/** @typedef {{ initialize(options: object): void, render(id: string, source: string): Promise<{ svg: string }> }} Mermaid */

/** @type {Promise<Mermaid> | undefined} */
let loading
let drawings = 0

const load = () =>
  loading ??= new Promise((resolve, reject) => {
    const script = document.createElement("script")
    script.src = withBase("/mermaid.js")
    script.onload = () => resolve(Reflect.get(window, "mermaid"))
    script.onerror = reject
    document.head.append(script)
  })

export const Diagram = defineComponent({
  props: { source: { type: String, required: true } },
  setup: (props) => {
    const { isDark } = useData()
    const source = decodeURIComponent(props.source)
    const svg = ref("")
    const draw = async () => {
      const mermaid = await load()
      mermaid.initialize({
        startOnLoad: false,
        theme: isDark.value ? "dark" : "neutral",
        fontFamily: "var(--vp-font-family-base)"
      })
      svg.value = (await mermaid.render(`diagram-${drawings++}`, source)).svg
    }
    onMounted(draw)
    watch(isDark, draw)
    const scrolling = { class: "diagram", tabindex: 0 }
    return () => svg.value === "" ? h("pre", scrolling, source) : h("div", { ...scrolling, innerHTML: svg.value })
  }
})
