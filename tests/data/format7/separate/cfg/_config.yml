id: plain
config:
  apply_storage: true
  apply_instances: true
  module_source_base: tfmodules
