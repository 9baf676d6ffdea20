use synchronous 'rpo: zero'
all_cases
