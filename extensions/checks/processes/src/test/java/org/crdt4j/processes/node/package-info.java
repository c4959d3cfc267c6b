// SPDX-License-Identifier: Apache-2.0
/** The application that runs in each process under test. It uses only the public API, and reports what it does and sees. */
package org.crdt4j.processes.node;
