pg-ha-keep-vip
