@param dev.pghaadvisor.plan.shape.Platform platform
dpkg --get-selections | awk '$2 == "install" && $1 ~ /^(${platform.heldPackages()})$/ { print $1 }' | xargs -r apt-mark hold<%--
--%>