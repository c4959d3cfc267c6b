// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.schedules;

/** Spaces and devices have the right results under each schedule, and only reviewed races. */
final class SpaceSchedulesTest extends SchedulesTest {

    @Override
    String list() {
        return "SpaceScenarios";
    }
}
