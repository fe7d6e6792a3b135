import '@nexus/runtime/exit-with-parent'
