// SPDX-License-Identifier: Apache-2.0
// Builds one Javadoc of all published Java modules for the site, with their packages grouped by Maven artifact.
// It reads them from the class path, since the modules for Android and Spring Boot have no descriptor.
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { api, filesBelow, read, repository, target, write } from './files.js';

const run = (program, ...parameters) => execFileSync(program, parameters, { cwd: repository, stdio: 'inherit' });

/** Returns the packages that a module exports to everyone, or all its packages if it has no descriptor. */
function publicPackages(sources) {
  if (fs.existsSync(`${sources}/module-info.java`)) {
    return [...read(`${sources}/module-info.java`).matchAll(/^\s*exports ([\w.]+);/gm)].map(([, name]) => name);
  }
  return filesBelow(sources, 'package-info.java').map(file => path.dirname(file).replaceAll('/', '.'));
}

/** Returns the published modules with Java sources below the POM of a folder. The modules of profiles are not published. */
function modulesOf(folder) {
  if (fs.existsSync(`${repository}/${folder}/src/main/java`)) return [folder];
  const pom = read(`${repository}/${folder}/pom.xml`).split('<profiles>')[0];
  return [...pom.matchAll(/<module>(.*?)</g)].flatMap(([, module]) => modulesOf(path.join(folder, module)));
}

const title = `crdt4j ${read(`${repository}/pom.xml`).match(/<version>(.*?)</)[1]}`;
const modules = modulesOf('.');

// Maven compiles nothing here. It copies the dependencies, and the sources with each @InternalApi hidden.
run('mvn', '-B', '-q', '-pl', modules.join(), '-Dquickly', '-Dbuild.folder=target/for-site', '-Dmaven.main.skip',
  '-Dmaven.javadoc.skip=false', '-DincludeScope=compile', '-DexcludeGroupIds=org.crdt4j', '-T1',
  `-DoutputDirectory=${target}/jars`, 'prepare-package', 'org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies');

const groups = [];
const overviews = [];
for (const module of modules) {
  const sources = `${repository}/${module}/target/for-site/javadoc-sources`;
  fs.cpSync(`${sources}/org`, `${target}/sources/org`, { recursive: true });
  const packages = publicPackages(sources);
  groups.push('-group', path.basename(module), packages.join(':'), ...packages);
  const overview = `${repository}/${module}/src/main/javadoc/overview.html`;
  if (fs.existsSync(overview)) {
    // Each overview becomes a section with the name of its module, and without its own main heading.
    const body = read(overview).match(/<body>([^]*)<\/body>/)[1].replace(/<h1.*<\/h1>/, '');
    overviews.push(`<h1>${path.basename(module)}</h1>${body}`);
  }
}
write(`${target}/overview.html`, `<html><body><p>The <a href="#all-packages-table">packages of all modules</a> are at the end
of this page.</p>${overviews.join('')}</body></html>`);

run(process.env.JAVA_HOME ? `${process.env.JAVA_HOME}/bin/javadoc` : 'javadoc', '-J-XX:+UseSerialGC', '-J-XX:TieredStopAtLevel=1',
  '-quiet', '-notimestamp', '-encoding', 'UTF-8', '-Xdoclint:reference', '--release', '25', '-d', api,
  '-windowtitle', title, '-doctitle', title, '-overview', `${target}/overview.html`,
  '-header', '<a href="{@docRoot}/../docs/index.html" style="color: white">Manual</a>', '-sourcepath', `${target}/sources`,
  '-classpath', filesBelow(`${target}/jars`, '.jar').map(jar => `${target}/jars/${jar}`).join(path.delimiter), ...groups);

// Javadoc links each use of a type parameter, but writes no anchor for that of a record without a @param.
for (const page of filesBelow(api, '.html').map(file => `${api}/${file}`)) {
  const html = read(page);
  const linked = new Set([...html.matchAll(/href="#(type-param-\w+)"/g)].map(([, id]) => id));
  const anchors = [...linked].filter(id => !html.includes(` id="${id}"`)).map(id => `<span id="${id}"></span>`);
  if (anchors.length > 0) write(page, html.replace('<div class="type-signature">', `$&${anchors.join('')}`));
}
