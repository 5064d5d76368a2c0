import { useData } from "vitepress";
import DefaultTheme from "vitepress/theme";
import { h, onMounted, ref, watch } from "vue";
import "./style.css";

const SCALE_MIN = 0.7;
let diagramCount = 0;

/** Draws a diagram in the current theme. Mermaid is large, so only pages with a diagram load it. */
const MermaidDiagram = {
  props: ["source"],
  setup(props) {
    const { isDark } = useData();
    const frame = ref();
    async function draw() {
      const { default: mermaid } = await import("mermaid");
      mermaid.initialize({ startOnLoad: false, theme: isDark.value ? "dark" : "neutral" });
      diagramCount += 1;
      const { svg } = await mermaid.render(`diagram-${diagramCount}`, props.source);
      if (!frame.value) return; // the reader has left the page
      frame.value.innerHTML = svg;
      // A wide diagram scrolls instead of shrinking until it is unreadable.
      const drawing = frame.value.querySelector("svg");
      drawing.style.minWidth = `${drawing.viewBox.baseVal.width * SCALE_MIN}px`;
    }
    onMounted(draw);
    watch(isDark, draw);
    return () => h("div", { class: "diagram", ref: frame });
  },
};

export default {
  extends: DefaultTheme,
  enhanceApp: ({ app }) => void app.component("MermaidDiagram", MermaidDiagram),
};
