import '@nexus/runtime/process/exit-with-parent'
