// Bundles page.js with its libraries and their licences: npm ci && npm run build [DIRECTORY]
import { build } from 'esbuild'
import { createHash } from 'node:crypto'
import { existsSync, readFileSync, readdirSync, writeFileSync } from 'node:fs'

const directory = process.argv[2] ?? '../resources/org/crdt4j/examples/editor'
const hash = createHash('sha256')
for (const source of ['build.js', 'package-lock.json', 'page.js']) {
  hash.update(readFileSync(source))
}
const { metafile } = await build({
  entryPoints: ['page.js'],
  outfile: `${directory}/page.bundle.js`,
  bundle: true,
  minify: true,
  format: 'iife',
  target: 'es2022',
  metafile: true,
  banner: { js: `// Built from src/main/js ${hash.digest('hex')}. Licences: page.bundle.txt` }
})
const packages = new Set(Object.keys(metafile.inputs).map(file => file.match(/^node_modules\/((@[^/]+\/)?[^/]+)/)?.[1]))
packages.delete(undefined)
const licences = [...packages].sort().map(name => {
  const { version, license } = JSON.parse(readFileSync(`node_modules/${name}/package.json`))
  const file = readdirSync(`node_modules/${name}`).find(entry => /^licen[cs]e/i.test(entry))
  const text = file && existsSync(`node_modules/${name}/${file}`) ? readFileSync(`node_modules/${name}/${file}`, 'utf8') : ''
  return `${name} ${version}, ${license}\n\n${text.trim()}\n`
})
writeFileSync(`${directory}/page.bundle.txt`, licences.join(`\n${'-'.repeat(80)}\n\n`))
