groups:
  - {name: research, is_root: true, gid: 5002, admins: [owner, member]}
users:
  - {name: owner, first_name: Project, last_name: Owner, uid: 6001, public_keys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAtxDJHRPDui7bWMs6y1zeIJpG]}
  - {name: member, first_name: Project, last_name: Member, uid: 6002, public_keys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIBBBBBBBBBBBBBBBBBBBtxDJHRPDui7bWMs6y1zeIJpG]}
