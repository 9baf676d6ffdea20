@import dev.pghaadvisor.plan.shape.Role
@param dev.pghaadvisor.bundle.HostFiles host
@if(host.view().keepalived())
# With the wrong interface, the network wouldn't learn that the VIP has moved. With the wrong prefix length, the host
# would use the VIP as its source address.
ours="${host.address()}/${host.view().vipPrefix()} on ${host.view().networkInterface()}"
case ", $addresses," in
*", $ours,"*)
	# Another machine might already be using the VIP. When you replace a failed host, it is normal for another cluster
	# host to have the VIP. An ARP probe (RFC 5227) doesn't affect the machine that has the address.
	holder=$([ "$known" = "$record" ] || python3 - ${host.view().networkInterface()} ${host.view().vip()} ${host.view().otherAddresses(Role.KEEPALIVED)} <<-'PROBE'
		import socket, struct, sys, time

		interface, vip, *others = sys.argv[1:]
		raw = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(0x0806))
		raw.bind((interface, 0x0806))
		own = raw.getsockname()[4]

		def holder(address):
		    wanted = socket.inet_aton(address)
		    question = struct.pack("!6s6s5H6s4s6s4s", b"\xff" * 6, own, 0x0806, 1, 0x0800, 0x0604, 1, own, bytes(4), bytes(6), wanted)
		    for _ in range(3):
		        raw.send(question)
		        end = time.monotonic() + 0.5
		        while time.monotonic() < end:
		            raw.settimeout(max(0.01, end - time.monotonic()))
		            try:
		                frame = raw.recv(64)
		            except OSError:
		                break
		            if frame[20:22] == b"\0\2" and frame[28:32] == wanted:
		                return frame[22:28]
		    return None

		found = holder(vip)
		if found and found not in [holder(other) for other in others]:
		    print(":".join("%02x" % byte for byte in found))
	PROBE
	)
	[ -z "$holder" ] || complain "the VIP ${host.view().vip()} is already used by the machine with the MAC address $holder: enter a free address and regenerate the files"
	;;
*)
	complain "this host has $addresses, not $ours: enter the correct interface and prefix length for the VIP and regenerate the files"
	;;
esac
@endif
