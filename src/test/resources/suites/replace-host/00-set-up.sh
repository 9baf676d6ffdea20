deploy
