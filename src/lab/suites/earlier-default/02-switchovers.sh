for _ in 1 2 3 4; do switch_over ~/gaps; done
python3 - ~/gaps <<'END'
import statistics, sys
runs = [[float(word) for word in line.split()] for line in open(sys.argv[1])]
gaps = [gap for gap, _ in runs]
print(f"= gap: median {statistics.median(gaps):.1f} s ({min(gaps):.1f}-{max(gaps):.1f}) in {len(gaps)} runs")
errors = [abs(gap - printed) for gap, printed in runs]
print(f"= the printed pause differs from the client's gap by at most {max(errors):.1f} s")
assert statistics.median(errors) < statistics.median(gaps) / 4
END
