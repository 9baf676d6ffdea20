deploy
play verify.yml
