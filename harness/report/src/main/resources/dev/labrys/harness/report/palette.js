/* The canvas colors and patterns, read from the style sheet so that they are defined only once. */

const COLORS = [
  "paper", "ink", "faint", "line", "stripe", "ok", "ok-edge", "ok-ink", "unknown", "unknown-edge",
  "unknown-ink", "failed-edge", "failed-ink", "bad", "bad-edge", "bad-ink", "accent", "accent-ink",
  "fault", "fault-edge", "fault-ink", "state", "state-edge", "state-ink", "focus",
];

/** Reads the palette. `more` lists additional color names. */
function readPalette(more = []) {
  const style = getComputedStyle(document.documentElement);
  const probe = document.body.appendChild(document.createElement("i"));
  const palette = {};
  for (const name of [...COLORS, ...more]) {
    probe.style.color = "var(--" + name + ")";
    palette[name.replace(/-(.)/g, (_, letter) => letter.toUpperCase())] = getComputedStyle(probe).color;
  }
  probe.remove();
  palette.sans = style.getPropertyValue("--sans").trim();
  palette.mono = style.getPropertyValue("--mono").trim();
  palette.unknownHatch = hatch(palette.unknown, palette.unknownEdge, 7, 0.45);
  palette.silentHatch = hatch(palette.unknown, palette.unknownEdge, 7, 0.22);
  palette.faultHatch = hatch(null, palette.faultEdge, 9, 0.28);
  return palette;
}

/**
 * Returns a diagonal stripe pattern, so that unknown outcomes and faults do not rely on color
 * alone.
 */
function hatch(background, stroke, size, alpha) {
  const tile = document.createElement("canvas");
  tile.width = tile.height = size;
  const ctx = tile.getContext("2d");
  if (background) {
    ctx.fillStyle = background;
    ctx.fillRect(0, 0, size, size);
  }
  ctx.globalAlpha = alpha;
  ctx.strokeStyle = stroke;
  ctx.lineWidth = 1.2;
  ctx.beginPath();
  for (const shift of [-size, 0, size]) {
    ctx.moveTo(shift, size);
    ctx.lineTo(shift + size, 0);
  }
  ctx.stroke();
  return ctx.createPattern(tile, "repeat");
}

/**
 * Sizes a canvas to its container and the device pixel ratio. Returns its context and size in CSS
 * pixels.
 */
function prepare(canvas, height) {
  const ratio = Math.min(devicePixelRatio || 1, 2);
  const width = canvas.parentElement.clientWidth;
  if (canvas.width !== Math.round(width * ratio) || canvas.height !== Math.round(height * ratio)) {
    canvas.width = Math.round(width * ratio);
    canvas.height = Math.round(height * ratio);
    canvas.style.height = height + "px";
  }
  const ctx = canvas.getContext("2d");
  ctx.setTransform(ratio, 0, 0, ratio, 0, 0);
  return { ctx, width, height };
}
