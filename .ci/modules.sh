# Finds modules by the tags of their tests, and runs the tests of one module. A module is named by its folder.

unique() {
    awk '!seen[$0]++'
}

is_listed() {
    [[ " ${*:2} " == *" $1 "* ]]
}

# Prints the tags $1, or nothing if the module $2 is among the further arguments, whose tests all run.
tags_unless_listed() {
    is_listed "${@:2}" || echo "$1"
}

# Searches the sources of the tests in the folder $1. The further arguments go to "git grep".
search_tests() {
    git grep --untracked -E "${@:2}" -- ":(glob)${1/#./**}/src/test/**/*.java" ":(glob)${1/#./**}/src/test/**/*.kt" || (($? == 1))
}

# Prints an expression that finds any of the given tags in a source file. The annotation LiveReleases has the tag "live".
tag_pattern() {
    local IFS='|'
    echo "@([a-z.]+\\.)?Tag\\(\"($*)\"\\)$([[ "|$*|" != *'|live|'* ]] || echo '|@LiveReleases')"
}

# Prints the modules in which a test has one of the given tags.
modules_with() {
    search_tests . -l "$(tag_pattern "$@")" | sed 's|/src/test/.*||' | in_order
}

has_tag() {
    [[ $(search_tests "$1" -l "$(tag_pattern "${@:2}")") ]]
}

# Prints the tags such as "scale-4" that tests in the folder $1 have.
scale_tags() {
    search_tests "$1" -h -o "$(tag_pattern 'scale-[0-9]+')" | cut -d '"' -f 2 | sort -u -t - -k 2n
}

# Prints all modules with tests, except for the given ones. A module can also compile the tests of another one.
modules_except() {
    local module
    {
        git ls-files --cached --others --exclude-standard '*/src/test/*Test.java' '*/src/test/*Test.kt' | sed 's|/src/test/.*||'
        git grep --untracked -l add-test-source -- '*/pom.xml' | sed 's|/pom.xml$||'
    } | in_order | while read -r module; do
        is_listed "$module" "$@" || echo "$module"
    done
}

# Sorts modules so that the library comes before what is built on it, and drops repetitions.
in_order() {
    awk '{ print (/^crdt-/ ? 0 : /^extensions\/crdt/ ? 1 : 2), $0 }' | LC_ALL=C sort -u | cut -d ' ' -f 2
}

# Runs the tests of the module $1 that match the tag expression $2, or all of them if that is empty. The further arguments go to Maven.
# A failure does not end the part. It is noted in the file $failures, with the command that repeats each failed test.
run_tests() {
    local artifact command test
    artifact=$(sed -n 's|^  <artifactId>\(.*\)</artifactId>.*|\1|p' "$1/pom.xml")
    command=(-pl "$1" -am "-Dtests.module=$artifact" "${@:3}")
    if [[ ! -e $scratch/servers ]]; then
        install_servers
        touch "$scratch/servers"
    fi
    # A part can have several runs. Each has its own reports, and only those count here.
    runs=$((${runs:-0} + 1))
    local current=$current-$runs
    local reports="./$1/target/surefire-reports/TEST-*-$current.xml"
    if ! maven "${command[@]}" ${2:+"-Dgroups=$2"} test; then
        touch "$failures"
        while read -r test; do
            echo "mvn test ${command[*]} '-Dtest=$test'"
        done < <(failed_tests) >>"$failures"
    elif [[ -z $(with_reports grep -l '<testcase ') ]]; then
        # Maven accepts an expression that matches no test.
        echo "No test of $1 has run${2:+ with the tags $2}." >&2
        touch "$failures"
    fi
    refuse_skipped_tests || touch "$failures"
}

# Prints CLASS#METHOD for each failure in the reports, or CLASS if the class has failed outside its methods.
failed_tests() {
    # shellcheck disable=SC2016 # The program is for awk.
    with_reports awk -F '"' '
        /^ *<testcase name="[^"]*" classname="/ {
            method = $2
            class = $4
            sub(/[^A-Za-z0-9_].*/, "", method)
            sub(/\(.*/, "", class)
            sub(/.*\./, "", class)
        }
        /^ *<(failure|error)[ >\/]/ { print class (method == "" ? "" : "#" method) }' | unique
}
