/* Entry point of the index. The filter is kept in the address, so that it survives a reload. */

const RELOAD_MILLIS = 5000;
const SILENCE_MILLIS = 60_000;

const form = byId("filter");
const rows = [...document.querySelectorAll("tbody tr")];

function applyFilter() {
  const { text, kind, verdict } = Object.fromEntries(new FormData(form));
  const words = text.toLowerCase().split(" ");
  for (const row of rows) {
    const hasWords = words.every((word) => row.textContent.toLowerCase().includes(word));
    row.hidden = !(hasWords && ["", row.dataset.kind].includes(kind) && ["", row.dataset.verdict].includes(verdict));
  }
  byId("count").value = `${rows.filter((row) => !row.hidden).length} of ${plural(rows.length, "test")}`;
}

for (const row of rows) {
  const time = row.querySelector("time");
  time.textContent = new Date(time.textContent).toLocaleString([], { dateStyle: "medium", timeStyle: "short" });
  if (row.dataset.verdict === "running" && Date.now() - row.dataset.updated > SILENCE_MILLIS) {
    row.dataset.verdict = "inconclusive";
    row.querySelector(".pill").replaceWith(element("span", { className: "pill" }, "inconclusive"));
    row.cells[3].prepend("It has stopped reporting its progress, and may have been killed.", element("br"));
  }
}
for (const [name, value] of new URLSearchParams(location.hash.slice(1))) {
  if (form.elements.namedItem(name)) form.elements.namedItem(name).value = value;
}
form.addEventListener("submit", (event) => event.preventDefault());
form.addEventListener("input", () => {
  location.replace("#" + new URLSearchParams(new FormData(form)));
  applyFilter();
});
applyFilter();

// A test may have started while the user was in another tab.
document.addEventListener("visibilitychange", () => document.hidden || location.reload());
if (rows.some((row) => row.dataset.verdict === "running")) {
  const isInUse = () => (document.hasFocus() && document.activeElement !== document.body) || !getSelection().isCollapsed;
  setInterval(() => document.hidden || isInUse() || location.reload(), RELOAD_MILLIS);
}
document.documentElement.dataset.ready = "true";
