/* DOM helpers. Elements are built from text, never from markup, so history data cannot inject
   HTML. */

function element(name, properties = {}, ...children) {
  const node = document.createElement(name);
  for (const [property, content] of Object.entries(properties)) {
    if (property in node) node[property] = content;
    else node.setAttribute(property, content);
  }
  node.append(...children);
  return node;
}

function option(value, text) {
  return element("option", { value: String(value) }, text);
}

function byId(id) {
  return document.getElementById(id);
}

function plural(count, noun) {
  return count.toLocaleString("en") + " " + noun + (count === 1 ? "" : "s");
}
