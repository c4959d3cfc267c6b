// SPDX-License-Identifier: Apache-2.0
/**
 * What an application sees of clients and their server. A client is a {@link org.crdt4j.spaces.Spaces} with a store on the device and a
 * {@linkplain org.crdt4j.spaces.SpacesBuilder#server server}, where a {@link org.crdt4j.spaces.SpaceEndpoint} answers it.
 */
@NullMarked
package org.crdt4j.spaces.sync;

import org.jspecify.annotations.NullMarked;
