play site.yml | tee ~/again
not grep 'changed=[1-9]' ~/again
