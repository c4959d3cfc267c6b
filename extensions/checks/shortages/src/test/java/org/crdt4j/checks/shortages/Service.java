// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.util.List;

/** An application that runs a part under a load, and carries out the commands of the test. */
final class Service {

    private final Part part;
    private final Load load;

    Service(String name, List<String> arguments, Event.Sink events) {
        part = Part.open(name, arguments);
        load = new Load(name, part, events);
        load.start();
    }

    String answer(String command) {
        if (command.startsWith("shortage ")) {
            Shortage.valueOf(command.split(" ", 2)[1]).cause();
            return "";
        }
        return switch (command) {
            case "write" -> setPace(1);
            case "write slowly" -> setPace(6);
            case "pause" -> setPace(0);
            case "content" -> part.content().toLine();
            case "heard" -> String.valueOf(part.heard());
            case "report" -> part.report();
            case "figures" -> part.figures();
            case "close" -> {
                load.end();
                part.close();
                yield "";
            }
            default -> String.valueOf(part.answer(command));
        };
    }

    private String setPace(int ticksPerWrite) {
        load.setPace(ticksPerWrite);
        return "";
    }
}
