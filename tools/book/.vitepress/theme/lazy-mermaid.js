// The plugin's component, loaded when a page has a diagram. The plugin itself puts Mermaid into every page's script.
import { defineAsyncComponent } from 'vue'

export default defineAsyncComponent(() => import('../../node_modules/vitepress-plugin-mermaid/dist/Mermaid.vue'))
