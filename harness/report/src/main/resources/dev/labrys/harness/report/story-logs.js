/* The logs of all nodes side by side, as in Figures 7 and 8 of the Raft paper. */

const ABSENT = -1;
const COMPACTED = -2;

/** Draws the state after a step. Entries that differ from the previous step are outlined. */
function drawLogs(indexes, step, previous, width) {
  const [left, boxHeight, gapWidth] = [12 + 8 * Math.max(2, ...step.replicas.map(({ name }) => name.length)), 24, 14];
  const followsGap = indexes.map((index, i) => index > (indexes[i - 1] ?? 0) + 1);
  const boxWidth = Math.min(34, (width - left - 4 - gapWidth * followsGap.filter(Boolean).length) / indexes.length);
  let next = left;
  const xs = followsGap.map((hasGap) => (next += (hasGap ? gapWidth : 0) + boxWidth) - boxWidth);
  const svg = shape("svg", { width, role: "img" });
  const centered = (style, x, y, text) => svg.append(shape("text", { class: style, x, y, "text-anchor": "middle" }, String(text)));
  indexes.forEach((index, i) => centered("index", xs[i] + boxWidth / 2, 11, index));
  let y = indexes.length ? 18 : 0;
  step.replicas.forEach((replica, n) => {
    svg.append(shape("text", { class: "name" + (step.node === n + 1 ? " acting" : ""), x: 0, y: y + (indexes.length ? 17 : 13) }, replica.name));
    replica.log.forEach((term, i) => {
      const hasChanged = previous !== undefined && previous.replicas[n].log[i] !== term;
      const style = term === ABSENT ? "absent" : term === COMPACTED ? "compacted" : termClass(term) + (indexes[i] > (replica.commit < 0 ? replica.applied : replica.commit) ? " uncommitted" : "");
      svg.append(shape("rect", { class: `box ${style}${hasChanged ? " changed" : ""}`, x: xs[i] + 1, y, width: boxWidth - 2, height: boxHeight, rx: 3 }));
      if (term !== ABSENT) centered("term", xs[i] + boxWidth / 2, y + 17, term === COMPACTED ? "S" : term);
      if (followsGap[i] && (term !== ABSENT || replica.log[i - 1] >= 0)) centered("index", xs[i] - gapWidth / 2, y + 16, "…");
      if (indexes[i] === replica.commit) svg.append(shape("path", { class: "commit", d: `M${xs[i] + boxWidth} ${y - 3}v${boxHeight + 6}` }));
    });
    y += indexes.length ? boxHeight + 3 : 0;
    for (const line of wrap(replica.text || "not known", (width - left) / (replica.role === "leader" ? 7.2 : 6.4))) {
      svg.append(shape("text", { class: "state" + (replica.role === "leader" ? " leader" : ""), x: left, y: y + 13 }, line));
      y += 15;
    }
    y += 9;
  });
  svg.setAttribute("height", y);
  svg.setAttribute("aria-label", step.replicas.map((replica, n) => `n${n + 1}: ${replica.text}`).join("; "));
  return svg;
}

function wrap(text, columns) {
  const lines = [];
  for (const word of text.split(" ")) {
    if (lines.length && lines.at(-1).length + word.length < columns) lines[lines.length - 1] += " " + word;
    else lines.push(word);
  }
  return lines;
}
