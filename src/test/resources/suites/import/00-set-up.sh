lab add old12 192.0.2.62 debian-12
lab add old13 192.0.2.63 debian-13
mv ~/writer.py ~/counting.py
cp "$suites/import/either.py" ~/writer.py
deploy
