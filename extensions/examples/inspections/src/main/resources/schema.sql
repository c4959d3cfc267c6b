create table if not exists assignment (inspector text, space text, primary key (inspector, space));
create table if not exists overview (space text primary key, location text, price integer, open_checks integer);
create table if not exists outbox (space text, occasion text, primary key (space, occasion));
