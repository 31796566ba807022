// Changes only what differs between two trees, so that focus, selection, scrolling and open details stay.

/** Details that the reader has used. The others open and close as the server says. */
const used = new WeakSet();
document.addEventListener('click', ({ target }) => {
  const details = target.closest('details');
  if (details) used.add(details);
});

const keyOf = (node) => `${node.nodeName} ${node.dataset?.key ?? node.id ?? ''}`;

export function merge(old, fresh) {
  if (old.isEqualNode(fresh)) return;
  if (old.nodeType !== Node.ELEMENT_NODE) {
    old.data = fresh.data;
    return;
  }
  if (used.has(old)) fresh.toggleAttribute('open', old.open);
  for (const name of old.getAttributeNames()) if (!fresh.hasAttribute(name)) old.removeAttribute(name);
  for (const { name, value } of fresh.attributes) if (old.getAttribute(name) !== value) old.setAttribute(name, value);
  mergeChildren(old, fresh);
}

function mergeChildren(old, fresh) {
  const spare = new Map();
  for (const child of old.childNodes) {
    const key = keyOf(child);
    if (!spare.has(key)) spare.set(key, []);
    spare.get(key).push(child);
  }
  const wanted = [...fresh.childNodes].map((child) => {
    const match = spare.get(keyOf(child))?.shift();
    if (match) merge(match, child);
    return match ?? child;
  });
  for (const child of [...spare.values()].flat()) child.remove();
  arrange(old, wanted);
}

/** A node that is moved loses focus and selection, so the others move around it. */
function arrange(parent, wanted) {
  if (wanted.every((child, place) => child === parent.childNodes[place])) return;
  const { activeElement } = document;
  const { anchorNode, isCollapsed } = getSelection();
  const fixed = wanted.find((child) => !isCollapsed && child.contains(anchorNode))
    ?? wanted.find((child) => child.contains(activeElement));
  let next = parent.firstChild;
  for (const child of wanted) {
    if (child === next || child === fixed) next = child.nextSibling;
    else parent.insertBefore(child, next);
  }
  if (document.activeElement !== activeElement) activeElement.focus({ preventScroll: true });
}
