Shop.initialize!
