/* Finds the operations in a scene that match a search query. */

class Search {
  constructor(model) {
    this.model = model;
    this.clear();
  }

  clear() {
    this.matches = null;
    this.found = [];
  }

  /** Every word must occur in the request, response, key, outcome or process (written as "p3"). */
  run(scene, query) {
    const words = query.toLowerCase().split(/\s+/).filter((word) => word !== "");
    if (words.length === 0) {
      this.clear();
      return;
    }
    this.matches = new Uint8Array(this.model.size);
    this.found = scene.ids.filter((id) => {
      const text = this.#text(id);
      return words.every((word) => text.includes(word));
    });
    for (const id of this.found) this.matches[id] = 1;
  }

  #text(id) {
    const { model } = this;
    const response = model.outcome[id] === OK ? model.response(id) : "";
    const words = [model.request(id), response, model.text(model.key[id]), model.outcomeWord(id), "p" + model.process[id]];
    return words.join(" ").toLowerCase();
  }

  /** Returns the next match after an operation, wrapping around. `direction` is 1 or -1. */
  next(id, direction) {
    const { found } = this;
    if (found.length === 0) return NONE;
    if (id === NONE) return direction > 0 ? found[0] : found.at(-1);
    const after = lowerBound(found, direction > 0 ? id + 1 : id);
    return found[(after + (direction > 0 ? 0 : -1) + found.length) % found.length];
  }
}
