// Searches the index that mkdocs writes. Words match literally: the search script of mkdocs would take `--force` and
// `ocf:heartbeat:IPaddr2` for its own query syntax, and fail.
const MAX_RESULTS = 40;
const CONTEXT = 100;

const root = document.currentScript.src;
const box = document.querySelector('#site-query');
const found = document.querySelector('#site-found');
const [summary, list] = found.children;
let index;

/** The index has each page as a whole, and then its sections, of which the first has the page's title. */
async function load() {
  const { docs } = await (await fetch(new URL('search/search_index.json', root))).json();
  let page;
  return docs.flatMap(({ location, title, text }, place) => {
    if (location.includes('#')) return { location, text, title: title === page ? title : `${page} › ${title}` };
    page = docs[place + 1]?.title;
    return [];
  });
}

/** 0 if a word is missing. Titles and whole phrases count most, and pages for contributors count less. */
function score(section, words) {
  const [title, text] = [section.title.toLowerCase(), section.text.toLowerCase()];
  const weigh = (word) => (title.includes(word) ? 3 + 5 * word.length / title.length : 0)
    + Math.log(text.split(word).length) / Math.log10(100 + text.length);
  const weights = words.map(weigh);
  if (weights.includes(0)) return 0;
  const sum = weights.reduce((a, b) => a + b, 5 * weigh(words.join(' ')));
  return /^reports\/|\/internals\/|\/protocol\.html/.test(section.location) ? sum / 4 : sum;
}

function element(name, children, properties) {
  const made = Object.assign(document.createElement(name), properties);
  made.append(...children);
  return made;
}

function result({ location, title, text }, words) {
  const longestFirst = [words.join(' '), ...words].sort((a, b) => b.length - a.length);
  const word = longestFirst.find((each) => text.toLowerCase().includes(each)) ?? '';
  const start = text.toLowerCase().indexOf(word);
  const end = start + word.length;
  return element('li', [
    element('a', [title], { href: new URL(location, root) }),
    element('p', [
      start > CONTEXT ? '…' : '', text.substring(start - CONTEXT, start), element('mark', [text.slice(start, end)]),
      text.slice(end, end + CONTEXT), end + CONTEXT < text.length ? '…' : '',
    ]),
  ]);
}

async function search() {
  const sections = await (index ??= load().catch(() => { index = null; }));
  const words = box.value.toLowerCase().split(/\s+/).filter(Boolean);
  found.hidden = words.length === 0;
  if (found.hidden) return;
  scrollTo(0, 0);
  if (!sections) {
    summary.textContent = 'The index cannot be loaded. The search needs a web server, such as "mkdocs serve".';
    return;
  }
  const hits = sections.map((each) => ({ ...each, score: score(each, words) })).filter((each) => each.score > 0);
  hits.sort((a, b) => b.score - a.score);
  summary.textContent = `Sections with all of these words: ${hits.length}`
    + (hits.length > MAX_RESULTS ? `. These are the best ${MAX_RESULTS}.` : '');
  list.replaceChildren(...hits.slice(0, MAX_RESULTS).map((each) => result(each, words)));
}

box.addEventListener('input', search);
box.addEventListener('keydown', ({ key }) => { if (key === 'Enter') search(); });

// A link within this page loads nothing, so the results must make way for its target.
document.addEventListener('click', (event) => {
  if (event.target.closest('a') && !event.ctrlKey && !event.metaKey) found.hidden = true;
});

document.addEventListener('keydown', (event) => {
  if (event.key !== '/' || event.target === box || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  box.focus();
});

document.body.dataset.ready = 'yes';
