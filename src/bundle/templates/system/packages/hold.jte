@param dev.pghaadvisor.plan.shape.Shape shape
dpkg --get-selections | awk '$2 == "install" && $1 ~ /^(${shape.heldPackages()})$/ { print $1 }' | xargs -r apt-mark hold<%--
--%>