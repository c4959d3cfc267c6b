# Runs the stages that .ci/long declares. It goes on after a failure, remembers what has passed, and ends with a table.

# Each line is "TREE STAGE PART SECONDS" for a part that has passed, or "TREE seed NUMBER". Git ignores the file.
memory=.ci/long.passed

stages=()
purposes=()
stages_of_the_last_commit=()

# Declares the stage $1 with the purpose $2. A third argument says that it tests the last commit, and not the working tree.
declare_stage() {
    stages+=("$1")
    purposes+=("$2")
    if (($# > 2)); then
        stages_of_the_last_commit+=("$1")
    fi
}

usage() {
    local index
    cat <<'TEXT'
usage: .ci/long [--again | --list] [STAGE...] [PART...]

Runs the named parts of the named stages. Without a stage it runs all stages, and without a part all their parts.
Most parts are the folders of modules, so ".ci/long crdt-net" runs all long tests of that module.
A failure does not end the run, and a part that has passed on the same files does not run again.

  --again   forget that the chosen parts have passed, and draw a new seed
  --list    print the chosen stages with their parts, and run nothing

TEXT
    for index in "${!stages[@]}"; do
        printf '  %-10s%s\n' "${stages[index]}" "${purposes[index]}"
    done
}

refuse_arguments() {
    printf '%s\n\n' "$1" >&2
    usage >&2
    exit 2
}

# Prints the hash of the files that the stage $1 tests: the working tree with all files that git does not ignore, or the last commit.
tree_of() {
    if is_listed "$1" "${stages_of_the_last_commit[@]}"; then
        git rev-parse 'HEAD^{tree}'
    else
        cp -p "$(git rev-parse --git-path index)" "$scratch/index"
        GIT_INDEX_FILE=$scratch/index git add --all
        GIT_INDEX_FILE=$scratch/index git write-tree
    fi
}

# Prints the last value in the memory that follows the given words.
recall() {
    awk -v key="$* " 'index($0, key) == 1 { value = $NF } END { print value }' "$memory"
}

forget() {
    awk -v key="$* " 'index($0, key) != 1' "$memory" >"$scratch/memory"
    mv "$scratch/memory" "$memory"
}

# Fills "chosen" with "STAGE PART" for each part that the arguments select.
choose() {
    local name stage part named_stages=() named_parts=()
    for name in "$@"; do
        if is_listed "$name" "${stages[@]}"; then
            named_stages+=("$name")
        else
            named_parts+=("${name%/}")
        fi
    done
    chosen=()
    for stage in "${stages[@]}"; do
        if [[ -z ${named_stages[*]:-} ]] || is_listed "$stage" "${named_stages[@]}"; then
            for part in $("parts_$stage"); do
                if [[ -z ${named_parts[*]:-} ]] || is_listed "$part" "${named_parts[@]}"; then
                    chosen+=("$stage $part")
                fi
            done
        fi
    done
    for name in ${named_parts[@]+"${named_parts[@]}"}; do
        is_listed "$name" "${chosen[*]:-}" || refuse_arguments "\"$name\" is neither a stage nor a part of the chosen stages."
    done
}

# The seed stays the same for the same files, so that a second run cannot hide a failure by drawing another one.
draw_seed() {
    local tree
    tree=$(tree_of search)
    seed=$(recall "$tree" seed)
    if [[ -z $seed || $is_again ]]; then
        seed=$((RANDOM * 32768 + RANDOM))
        echo "$tree seed $seed" >>"$memory"
    fi
}

# Runs the part $2 of the stage $1 unless it has passed, and adds "SECONDS RESULT" to "results".
run_part() {
    local tree seconds status begun=$SECONDS failures=$scratch/failures-${#results[@]}
    tree=$(tree_of "$1")
    seconds=$(recall "$tree" "$1" "$2")
    if [[ $seconds ]]; then
        results+=("$seconds passed earlier")
        return
    fi
    echo "=== Stage $1, part $2"
    # In a condition, the shell would ignore the failures of the part's own commands.
    set +e
    (
        set -e
        trap 'exit 130' INT TERM
        current=$1
        "run_$1" "$2"
    )
    status=$?
    set -e
    seconds=$((SECONDS - begun))
    if ((status != 0)) || [[ -e $failures ]]; then
        touch "$failures"
        results+=("$seconds FAILED")
    elif [[ $(tree_of "$1") != "$tree" ]]; then
        results+=("$seconds passed, but files have changed meanwhile")
    else
        echo "$tree $1 $2 $seconds" >>"$memory"
        results+=("$seconds passed")
    fi
    echo "=== Stage $1, part $2: ${results[${#results[@]} - 1]#* } after $(minutes $seconds)"
}

print_table() {
    local index
    for index in "${!chosen[@]}"; do
        echo "${chosen[index]} ${results[index]:-0 not run}"
    done | awk '
        function minutes(seconds) { return sprintf("%d:%02d", seconds / 60, seconds % 60) }
        function row(stage, part, time, result) { printf "  %-10s%-40s%8s%s\n", stage, part, time, result == "" ? "" : "  " result }
        function total() { if (parts > 1) row(stage, "in all", minutes(sum)) }
        BEGIN { print ""; row("stage", "part", "minutes", "result") }
        $1 != stage { total(); stage = $1; parts = sum = 0 }
        { parts++; sum += $3; result = $0; sub(/^[^ ]* [^ ]* [^ ]* /, "", result); row($1, $2, minutes($3), result) }
        END { total() }'
}

print_failures() {
    local index
    for index in "${!chosen[@]}"; do
        if [[ -e $scratch/failures-$index ]]; then
            printf '\nTo repeat the failed part:\n  .ci/long %s\n' "${chosen[index]}"
            awk 'NR == 1 { print "To repeat one of its failed tests:" } { print "  " $0 }' "$scratch/failures-$index"
        fi
    done
}

end_the_run() {
    if [[ ${results+started} ]]; then
        print_slowest_classes
        print_table
        print_failures
    fi
    rm -rf "$scratch"
}

run_stages() {
    local entry is_again= is_list=
    trap end_the_run EXIT
    trap 'exit 130' INT TERM
    case ${1:-} in
    --help | -h) usage && return ;;
    --again) is_again=true && shift ;;
    --list) is_list=true && shift ;;
    esac
    choose "$@"
    if [[ $is_list ]]; then
        printf '%s\n' "${chosen[@]}"
        return
    fi
    touch "$memory"
    draw_seed
    if [[ $is_again ]]; then
        for entry in "${chosen[@]}"; do
            forget "$(tree_of "${entry% *}")" "$entry"
        done
    fi
    results=()
    for entry in "${chosen[@]}"; do
        run_part "${entry% *}" "${entry#* }"
    done
    [[ ${results[*]} != *FAILED* ]]
}
