# Stage image: the image of your node. The build context has the folders app, lib and data.
