lab add old13 192.0.2.63 debian-13
deploy
