instances:
  - {name: analysis, image: workbench}
