package dev.glomers.bench.check;

/** A property of a check that the readers of workloads and histories must take into account. */
public enum CheckTrait {
    /** It judges keys one by one in any case. */
    KNOWS_KEYS,
    /** It would give a wrong verdict if requests without a role changed the data. */
    NEEDS_ALL_REQUESTS,
    /** It can judge a history that has only completions. */
    NEEDS_NO_INVOCATIONS,
    /** It checks the option {@code consistency-models}. */
    USES_CONSISTENCY_MODELS,
    /** The result of its role {@code acquire} is a fencing token. */
    USES_FENCING_TOKENS,
    /** It finds each response beside the op's value, so the value can be what the client sent. */
    IGNORES_VALUES,
    /** A list of requests below its name stands for a check of the first with each of the others, in its two judged roles. */
    TAKES_LIST_TO_COMPARE,
    /** It examines the result of a query, which can be named, listed or defined right below the check's name. */
    TAKES_QUERIES
}
