# Each entry explains one failed step of one run in runs.jsonl. The key is the failure's name in docs/results.md.
#   SUITE TIME STEP:
#     cause: What went wrong.
#     fixed: "COMMIT"    # once the cause is gone
