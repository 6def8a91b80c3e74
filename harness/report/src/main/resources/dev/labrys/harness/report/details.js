/* Shows the details of an operation in the side panel, in the tooltip, and to screen readers. */

class Details {
  constructor(model) {
    this.model = model;
    this.panel = byId("details");
    this.tooltip = byId("tooltip");
    this.live = byId("live");
  }

  show(id, order) {
    if (id === NONE) {
      this.panel.replaceChildren(
        element("p", { className: "hint" }, "Hover over or click an operation, or navigate with the arrow keys."),
      );
      return;
    }
    const { model } = this;
    const badges = element("p", { className: "badges" }, badge(model.outcomeWord(id), model.outcomeWord(id)));
    if (id === model.culprit) badges.append(badge("culprit", "✗ culprit"));
    else if (model.inMinimal[id]) badges.append(badge("minimal", "in the counterexample"));
    this.panel.replaceChildren(
      element("h3", {}, element("code", {}, model.label(id))),
      badges,
      this.#facts(id),
      ...this.#inOrder(id, order),
    );
  }

  #facts(id) {
    const { model } = this;
    const facts = [
      ["Operation", model.index[id].toLocaleString("en")],
      ["Process", String(model.process[id])],
      ["Request", model.request(id)],
      ["Response", model.response(id)],
    ];
    if (model.isTimed) {
      facts.push(
        ["Invoked", timestamp(model.call[id], model.epoch)],
        ["Returned", timestamp(model.returnTime[id], model.epoch)],
        ["Latency", duration(model.returnTime[id] - model.call[id])],
      );
    }
    if (model.key[id] !== NONE) facts.splice(2, 0, ["Key", model.text(model.key[id])]);
    const list = element("dl");
    for (const [name, text] of facts) list.append(element("dt", {}, name), element("dd", {}, text));
    return list;
  }

  #inOrder(id, order) {
    if (!order) return [];
    const lines = this.#describeStep(id, order).map((line) => element("p", { className: "place" }, ...line));
    return lines.length === 0 ? [] : [element("h4", {}, "In the order shown"), ...lines];
  }

  #describeStep(id, order) {
    if (id === order.stuck) {
      const held = order.states.length > 0 ? [" while the state is ", code(order.states.at(-1))] : [];
      return [["✗ cannot come next", ...held]];
    }
    const step = order.stepOf.get(id);
    if (step === undefined) return order.key === this.model.key[id] ? [["does not take effect"]] : [];
    const position = ["step " + order.number(step) + " of " + order.length];
    if (order.states.length === 0) return [position];
    return [position, ["state ", code(order.stateBefore(step)), " → ", code(order.stateAfter(step))]];
  }

  /** Announces the operation to screen readers. */
  announce(id, order) {
    const { model } = this;
    const parts = ["Process " + model.process[id], model.request(id), "response " + model.response(id)];
    if (id === model.culprit) parts.unshift("Culprit");
    if (model.inMinimal[id]) parts.push("part of the counterexample");
    if (model.isTimed) {
      parts.push("invoked at " + timestamp(model.call[id], model.epoch), "took " + duration(model.returnTime[id] - model.call[id]));
    }
    if (order) {
      for (const line of this.#describeStep(id, order)) {
        parts.push(line.map((piece) => piece.textContent ?? piece).join(""));
      }
    }
    this.say(parts.join(", ") + ".");
  }

  say(sentence) {
    this.live.textContent = sentence;
  }

  point(id, order, x, y, width) {
    this.tooltip.hidden = id === NONE;
    if (id === NONE) return;
    const { model } = this;
    const lines = [
      element("strong", {}, model.label(id)),
      "process " + model.process[id] + (model.key[id] === NONE ? "" : ", key " + model.text(model.key[id])),
    ];
    if (model.isTimed) {
      lines.push(duration(model.returnTime[id] - model.call[id]) + " from " + timestamp(model.call[id], model.epoch));
    }
    if (order) for (const line of this.#describeStep(id, order)) lines.push(element("span", {}, ...line));
    this.tooltip.replaceChildren(...lines.map((line) => element("div", {}, line)));
    const box = this.tooltip.getBoundingClientRect();
    this.tooltip.style.left = clamp(x + 14, 4, Math.max(4, width - box.width - 4)) + "px";
    this.tooltip.style.top = y + 18 + "px";
  }
}

function badge(kind, text) {
  return element("span", { className: "badge " + kind }, text);
}

function code(text) {
  return element("code", {}, text);
}
