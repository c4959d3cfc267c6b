// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.service;

/** A point on the map, in degrees. The replica stores it, so {@link Service} registers this class with its codec. */
public record Place(double latitude, double longitude) {}
