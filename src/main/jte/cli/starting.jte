@import dev.pghaadvisor.plan.inventory.InventoryFields
@import dev.pghaadvisor.report.change.FieldEffect
@param dev.pghaadvisor.cli.StartingFile file
<%-- jte removes the indentation inside a loop, which YAML needs. --%>
# Enter your answers and addresses, then run: java -jar pg-ha-advisor.jar bundle answers.yaml --output .
# Add --files configs for an install script instead of Ansible.
# Every question also takes not-sure. "Later" says what a new value does to a running cluster.
answers:
@for(var answer : file.plan().advice().answers().all())
${"  "}# ${answer.question().text()} Later: ${FieldEffect.words(file.plan().advice().answers().questionnaire(), answer.question().id()).english()}.
@for(var option : answer.question().options())
${"  "}#   ${option.id()}: ${option.label()}. ${option.meaning()}
@endfor
${"  "}${answer.question().id()}: ${answer.option().id() + "\n"}
@endfor
inventory:
${"  "}# Set simple or full to choose the design yourself.
${"  "}# design: recommended
${"  "}# Without roles, the hosts get those of the recommended design in this order. Each host can also have:
${"  "}#   roles: a list of postgresql, etcd and haproxy
@for(var field : InventoryFields.ofHost().subList(2, InventoryFields.ofHost().size()))
${"  "}#   ${field.id()}: ${file.about(field)}
@endfor
${"  "}hosts:
@for(var host : file.plan().hosts())
${"    "}- { name: ${host.name().value()}, address: ${host.address().value()} }
@endfor
@for(var field : InventoryFields.ofCluster().stream().filter((one) -> one != InventoryFields.HOSTS).toList())
${"  "}# ${file.about(field)} Later: ${FieldEffect.words(file.plan().advice().answers().questionnaire(), field.id()).english()}.
${"  "}${file.line(field)}
@endfor
