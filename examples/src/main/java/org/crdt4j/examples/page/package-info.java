// SPDX-License-Identifier: Apache-2.0
/** Pages: reports in a single HTML file with embedded charts, and who may ask for a page that is served. */
@NullMarked
package org.crdt4j.examples.page;

import org.jspecify.annotations.NullMarked;
