/** React Flow props for a drawing that can be panned and zoomed but not edited. Our nodes handle focus and keys themselves. */
export const READ_ONLY_FLOW = {
  nodesDraggable: false,
  nodesConnectable: false,
  nodesFocusable: false,
  edgesFocusable: false,
  elementsSelectable: false,
  zoomOnDoubleClick: false,
  panActivationKeyCode: null,
  disableKeyboardA11y: true,
  proOptions: { hideAttribution: true },
} as const;

export const MINIMAP_STYLE = {
  className: "m-2! overflow-hidden rounded-2 shadow-2",
  bgColor: "var(--surface)",
  maskColor: "color-mix(in srgb, var(--bg) 70%, transparent)",
  maskStrokeColor: "var(--line-control)",
} as const;
