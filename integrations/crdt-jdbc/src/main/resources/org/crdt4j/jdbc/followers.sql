-- The tables of crdt4j followers, version 1, for PostgreSQL and SQLite. Times are milliseconds since 1970.

-- One row for each follower. "feed" is its position in the changes of all spaces. A process locks the row while it works for the follower.
create table crdt_follower (
    name text primary key,
    prefix text not null,
    feed bigint not null
);

-- The spaces that have changed before that position, and that the follower has not handled yet. "due" is the time of the next attempt.
create table crdt_follower_space (
    follower text not null,
    space text not null,
    since bigint not null,
    due bigint not null,
    failures integer not null,
    failure text,
    primary key (follower, space)
);

create index crdt_follower_space_due on crdt_follower_space (follower, due);
