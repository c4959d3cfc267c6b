// SPDX-License-Identifier: Apache-2.0
// Links the names of public classes in the manual to their Javadoc. The Javadoc's own search index says which classes it has.
import { read } from './files.js';

// A name may have a package, "@" or "new" before it, and a member, type arguments or parameters after it.
const NAME = /^(?:@|new )?(?:(org\.crdt4j[a-z0-9.]*)\.)?([A-Z]\w*(?:\.[A-Z][a-z]\w*)*)(?:\.(\w+))?(?:<.*>)?(\(.*\))?$/;

const entriesOf = file => JSON.parse(read(file).match(/\[.*\]/s)[0]);

/** Counts the parameters of a call or a signature, without those of inner calls and types. */
function countOf(parameters) {
  const inner = parameters.slice(parameters.indexOf('(') + 1, -1).replace(/\([^()]*\)|<[^()]*?>/g, '');
  return inner === '' ? 0 : inner.split(',').length;
}

/** Prefers the overload with exactly these parameters, and then one with as many. */
const bestOverload = (overloads, parameters) => (parameters
  && (overloads.find(it => it.l.endsWith(parameters)) ?? overloads.find(it => countOf(it.l) === countOf(parameters)))) || overloads[0];

/** Returns a function that gives the page for a piece of code, within a folder of Javadoc. It gives none for a name of two classes. */
export function javadocPages(folder) {
  const types = entriesOf(`${folder}/type-search-index.js`).filter(type => type.p);
  const members = entriesOf(`${folder}/member-search-index.js`);
  return code => {
    const [, inPackage, name, member, parameters] = code.match(NAME) ?? [];
    const found = types.filter(type => type.l === name && (!inPackage || type.p === inPackage));
    if (found.length !== 1) return undefined;
    const { p } = found[0];
    // An inherited method leads to the top of the page.
    const anchor = bestOverload(members.filter(it => it.c === name && it.p === p && it.l.split('(')[0] === member), parameters);
    return `${p.replaceAll('.', '/')}/${name}.html${anchor ? `#${anchor.u ?? anchor.l}` : ''}`;
  };
}

/** Makes a renderer of Markdown link each piece of code for which `address` has a result, except in headings and in other links. */
export function linkClasses(markdown, address) {
  markdown.core.ruler.push('javadoc', ({ tokens, Token }) => {
    const html = content => Object.assign(new Token('html_inline', '', 0), { content });
    tokens.forEach((block, index) => {
      if (block.type !== 'inline' || tokens[index - 1].type === 'heading_open') return;
      let links = 0;
      block.children = block.children.flatMap(token => {
        if (token.tag === 'a') links += token.nesting;
        const href = token.type === 'code_inline' && links === 0 && address(token.content);
        // The router of VitePress leaves a link alone if it has a target.
        return href ? [html(`<a href="${markdown.utils.escapeHtml(href)}" target="_self">`), token, html('</a>')] : token;
      });
    });
  });
}
