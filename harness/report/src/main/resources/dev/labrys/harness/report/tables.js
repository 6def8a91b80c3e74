/* Table behavior: sorting, highlighting a fault in the charts, and copying commands. */

class Tables {
  constructor(board) {
    this.board = board;
    for (const table of document.querySelectorAll("#faulttable, #latencytable")) this.#sortable(table);
    for (const row of document.querySelectorAll("#faulttable tbody tr")) this.#fault(row);
    this.#copy();
  }

  #sortable(table) {
    const headers = [...table.querySelectorAll("thead th")];
    headers.forEach((header, column) => {
      const button = element("button", { type: "button", className: "sort" }, header.textContent);
      header.replaceChildren(button);
      button.addEventListener("click", () => {
        const isDescending = header.getAttribute("aria-sort") === "ascending";
        for (const other of headers) other.removeAttribute("aria-sort");
        header.setAttribute("aria-sort", isDescending ? "descending" : "ascending");
        const body = table.querySelector("tbody");
        const rows = [...body.rows].sort((a, b) => compareCells(a.cells[column], b.cells[column]) * (isDescending ? -1 : 1));
        body.append(...rows);
      });
    });
  }

  /**
   * Hovering over a fault highlights it in the charts. Clicking pins the highlight and zooms in.
   */
  #fault(row) {
    const index = Number(row.dataset.fault);
    const { view, model } = this.board;
    const fault = model.faults[index];
    if (!fault) return;
    const highlight = (which) => {
      view.highlight = which;
      this.board.draw();
    };
    row.addEventListener("pointerenter", () => highlight(index));
    row.addEventListener("pointerleave", () => highlight(NONE));
    const cell = row.querySelector("th");
    const button = element("button", { type: "button", className: "link", "aria-pressed": "false" }, ...cell.childNodes);
    button.addEventListener("focus", () => highlight(index));
    button.addEventListener("blur", () => highlight(NONE));
    button.addEventListener("click", () => {
      const isPinned = view.pinned === index;
      for (const other of document.querySelectorAll("#faulttable .link")) other.setAttribute("aria-pressed", "false");
      view.pinned = isPinned ? NONE : index;
      button.setAttribute("aria-pressed", String(!isPinned));
      const space = Math.max(fault.to - fault.from, model.end * 0.02);
      if (isPinned) this.board.camera.show(this.board.scene.start, this.board.scene.end);
      else this.board.camera.show(Math.max(fault.from - space, this.board.scene.start), Math.min(fault.to + space, this.board.scene.end));
    });
    cell.replaceChildren(button);
  }

  #copy() {
    for (const replay of document.querySelectorAll(".replay")) this.#copyOf(replay);
  }

  #copyOf(replay) {
    const [command, button] = replay.children;
    button.hidden = false;
    button.addEventListener("click", async () => {
      getSelection().selectAllChildren(command);
      let isCopied = false;
      try {
        await navigator.clipboard.writeText(command.textContent);
        isCopied = true;
      } catch {
        isCopied = document.execCommand("copy"); // Fallback for browsers that deny clipboard access to local files.
      }
      button.textContent = isCopied ? "Copied" : "Selected";
      setTimeout(() => (button.textContent = "Copy"), 2000);
    });
  }
}

/** Compares cells numerically if both are numbers, otherwise as text. */
function compareCells(a, b) {
  const [left, right] = [a, b].map((cell) => cell.dataset.sort ?? cell.textContent);
  const numbers = [left, right].map((text) => Number(text.replaceAll(",", "")));
  if (numbers.every((number) => Number.isFinite(number))) return numbers[0] - numbers[1];
  return left.localeCompare(right, "en", { numeric: true });
}
