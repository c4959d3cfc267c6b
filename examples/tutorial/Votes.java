// SPDX-License-Identifier: Apache-2.0
// snippet: readme-table
import org.crdt4j.document.*;
import org.crdt4j.replica.*;

record Task(String id, String title, boolean done, @MergeAs(Kind.COUNTER) int votes) {}

void main() {
    var dublin = Replica.builder("dublin").open();
    var madrid = Replica.builder("madrid").open();
    var inDublin = dublin.table("task", String.class, Task.class).at("t1");
    var inMadrid = madrid.table("task", String.class, Task.class).at("t1");
    inDublin.create(new Task("t1", "Roof", false, 0));
    dublin.deltasSince(madrid.version()).forEach(madrid::receive); // a node does this for you

    inDublin.update(it -> new Task(it.id(), "Fix the roof", it.done(), it.votes() + 1));
    inMadrid.update(it -> new Task(it.id(), it.title(), true, it.votes() + 1)); // at the same time
    dublin.deltasSince(madrid.version()).forEach(madrid::receive);
    IO.println(inMadrid.find().orElseThrow()); // Task[id=t1, title=Fix the roof, done=true, votes=2]
}
// end
