deploy
load_data
