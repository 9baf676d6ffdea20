mv ~/writer.py ~/counting.py
cp "$suites/import/either.py" ~/writer.py
own_server pg1 pg2 pg3
refused 'start in interim/' sh prepare.sh
