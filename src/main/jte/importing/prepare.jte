[ -z "$old" ] || [ -e secrets/source ] || [ ! -e "$old/secrets/source" ] || cp "$old/secrets/source" secrets/source
