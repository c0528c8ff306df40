storages:
  - {name: results, groups: [research]}
  - {name: ledger, groups: [research], protect: true}
