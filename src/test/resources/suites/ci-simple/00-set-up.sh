deploy
play verify.yml
within 60 says 'would survive' play status.yml
