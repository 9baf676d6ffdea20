@param dev.pghaadvisor.bundle.EntryPoint entry
!{var options = entry.libpqOptions("ca.crt");}
# settings.py
DATABASES = {
    "default": {
        "ENGINE": "django.db.backends.postgresql",
        "HOST": "${entry.hosts()}",
        "PORT": "${entry.ports()}",
        "NAME": "${entry.database()}",
        "USER": "${entry.user()}",
        "CONN_HEALTH_CHECKS": True,
        @if(entry.poolsTransactions())
        "DISABLE_SERVER_SIDE_CURSORS": True,
        @endif
        "OPTIONS": {
            @for(var option : options.split(" "))
            "${option.replace("=", "\": \"")}",
            @endfor
        },
    }
}
